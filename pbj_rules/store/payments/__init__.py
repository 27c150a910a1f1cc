"""The payments that issued papers print, for the treasurer's recap."""
