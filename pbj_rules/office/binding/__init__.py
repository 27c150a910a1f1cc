"""What was issued binds what follows: the issued papers, how their case differs, and the views made from both."""
