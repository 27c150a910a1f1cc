"""The office application, built on the library: `desk.Desk`, its services, and the web page."""
