"""How things are said in Indonesian: once here, laid out by screen, index page, Word comment and rule book."""
