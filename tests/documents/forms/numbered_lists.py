"""The markup of numbered lists in a Word file."""

from tests.documents.writing_word import MAIN, line

LEVELS = "".join(
    f'<w:lvl w:ilvl="{at}"><w:start w:val="{start}"/><w:numFmt w:val="{kind}"/><w:lvlText w:val="{text}"/></w:lvl>'
    for at, (start, kind, text) in enumerate(
        [(4, "upperRoman", "%1."), (1, "decimal", "%1.%2"), (1, "lowerLetter", "(%3)")]
    )
)
LIST = f'<w:abstractNum w:abstractNumId="0">{LEVELS}</w:abstractNum>'
LIST += '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'


def part(root, content):
    return f'<w:{root} xmlns:w="{MAIN}">{content}</w:{root}>'.encode()


def item(level, *runs):
    return line(f'<w:pPr><w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="1"/></w:numPr></w:pPr>', *runs)


NUMBERING = {"word/numbering.xml": part("numbering", LIST)}
