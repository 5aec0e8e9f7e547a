"""Prints what python-docx reads in a Word file, as JSON."""

import json
import sys

import docx

document = docx.Document(sys.argv[1])
page = document.sections[0]
margins = [page.top_margin, page.right_margin, page.bottom_margin, page.left_margin]
found = {
    "margins": [round(margin.mm) for margin in margins if margin],
    "title": [one.text for one in document.paragraphs if one.style and one.style.name == "Title"],
    "tables": len(document.tables),
    "pictures": len(document.inline_shapes),
}
print(json.dumps(found))
