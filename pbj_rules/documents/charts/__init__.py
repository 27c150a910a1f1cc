"""The tables of SOPs as printed, with the flowcharts that their text lost: laid out, drawn, and written as SVG."""
