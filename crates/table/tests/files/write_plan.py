"""Writes an invented work plan with python-docx. Run it in this folder."""

import docx
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

document = docx.Document()
document.add_heading("同心行动工作方案", 1)
document.add_paragraph("各县知联会：现将任务清单印发给你们，请抓好落实。")
document.add_paragraph("附件1 任务清单")

rows = [
    ["序号", "工作任务", "牵头单位", "完成时限"],
    ["1", "建好18个分会", "县知联会", "6月底前"],
    ["2", "举办骨干培训", "", "二季度"],
    ["3", "开展", "各镇", "5月底前"],
    ["4", "开展综合评选", "领导小组", "年底前"],
]
table = document.add_table(len(rows) + 1, 4)
table.cell(0, 0).merge(table.cell(0, 3)).text = "2026年重点任务"
for row, texts in enumerate(rows, 1):
    for column, text in enumerate(texts):
        table.cell(row, column).text = text
table.cell(2, 2).merge(table.cell(3, 2))
table.cell(1, 3).text = "完成"
table.cell(1, 3).add_paragraph("时限")

# One task with hidden text, a tracked deletion and a tracked insertion.
paragraph = table.cell(4, 1).paragraphs[0]
paragraph.add_run("（内部掌握）").font.hidden = True
paragraph.add_run("").font.strike = False
change = f'{nsdecls("w")} w:author="a"'
paragraph._p.append(parse_xml(f'<w:del {change} w:id="1"><w:r><w:delText>摸底</w:delText></w:r></w:del>'))
paragraph._p.append(parse_xml(f'<w:ins {change} w:id="2"><w:r><w:t>大调研</w:t></w:r></w:ins>'))

document.add_paragraph("附件2 联络单位")
contacts = document.add_table(3, 2)
contacts.cell(0, 0).text = "单位"
contacts.cell(0, 1).text = "科室"
contacts.cell(1, 0).text = "A&B <协会>"
inner = contacts.cell(1, 1).add_table(1, 2)
inner.cell(0, 0).text = "一科"
inner.cell(0, 1).text = "二科"
contacts.cell(2, 0).paragraphs[0].add_run("旧单位").font.strike = True

document.save("python-docx.docx")
