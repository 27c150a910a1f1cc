"""Routes for the package list and for moving a package on."""
