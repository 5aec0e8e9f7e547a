"""Reads the files of a cash book without our code: cash_files.py FOLDER. It fails at the first fault.

openpyxl reads each workbook. Where LibreOffice Calc is installed, it calculates each one anew and saves it into FOLDER/office.
An audit bundle is checked from its specification alone.
"""

import csv
import hashlib
import json
import re
import shutil
import subprocess
import sys
import zipfile
from decimal import Decimal
from pathlib import Path
from typing import Any

import openpyxl

Place = tuple[str, str]


def formulas(path: Path) -> dict[Place, str]:
    return {(sheet.title, cell.coordinate): cell.value for sheet in openpyxl.load_workbook(path) for row in sheet for cell in row if cell.data_type == "f"}


def values(path: Path) -> dict[Place, Any]:
    return {(sheet.title, cell.coordinate): cell.value for sheet in openpyxl.load_workbook(path, data_only=True) for row in sheet for cell in row}


def results_follow(path: Path) -> int:
    """Each stored result is the exact sum of the cells that its formula names."""
    stored, found = values(path), formulas(path)
    for (sheet, name), formula in found.items():
        assert re.fullmatch(r"=ROUND\(([-+]?SUM\([A-Z0-9:]+\))+,\d\)", formula), f"{path.name} {name}: {formula}"
        total = Decimal(0)
        for sign, column, first, last in re.findall(r"(-?)SUM\(([A-Z]+)(\d+)(?::[A-Z]+(\d+))?\)", formula):
            cells = (stored[sheet, f"{column}{row}"] for row in range(int(first), int(last or first) + 1))
            total += sum(Decimal(f"{sign}1") * Decimal(str(cell)) for cell in cells if isinstance(cell, int | float))
        assert total == Decimal(str(stored[sheet, name])), f"{path.name} {name}: {total} is not {stored[sheet, name]}"
    return len(found)


def resave_workbooks(office: str, books: list[Path], target: Path) -> None:
    profile = f"-env:UserInstallation={(target.parent / 'profile').as_uri()}"
    subprocess.run([office, profile, "--headless", "--convert-to", "xlsx", "--outdir", target, *books], check=True, capture_output=True)


def find_calc(folder: Path) -> str | None:
    """LibreOffice without Calc exits with 0 and saves nothing, so try it on an empty workbook."""
    office, empty = shutil.which("soffice"), folder / "empty.xlsx"
    if not office:
        return None
    openpyxl.Workbook().save(empty)
    resave_workbooks(office, [empty], folder / "probe")
    empty.unlink()
    return office if (folder / "probe" / empty.name).exists() else None


def office_agrees(office: str, folder: Path, books: list[Path]) -> None:
    bare, saved = folder / "bare", folder / "office"
    bare.mkdir()
    for path in books:
        # openpyxl saves formulas without their results, so LibreOffice has to calculate them.
        openpyxl.load_workbook(path).save(bare / path.name)
    resave_workbooks(office, list(bare.iterdir()), saved)
    for path in books:
        ours, theirs = values(path), values(saved / path.name)
        for place in formulas(path):
            assert ours[place] == theirs[place], f"{path.name} {place}: LibreOffice gets {theirs[place]}, not {ours[place]}"


def digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def sealed(line: dict[str, Any]) -> dict[str, Any]:
    entry: dict[str, Any] = line["entry"]
    canonical = json.dumps(entry, sort_keys=True, separators=(",", ":")).encode()
    inner = hashlib.sha256(b"wugong.entry.1\0" + line["turn"].to_bytes(8) + canonical).digest()
    assert digest(b"wugong.seal.2\0" + bytes.fromhex(line["before"]) + line["seq"].to_bytes(8) + inner + bytes(32)) == line["hash"]
    return entry


def bundle_holds(path: Path) -> int:
    with zipfile.ZipFile(path) as archive:
        facts = sealed(json.loads(archive.read("seal.json"))["entry"])["facts"]
        assert facts["sums"] == digest(archive.read("SHA256SUMS"))
        listed = {line[66:]: line[:64] for line in archive.read("SHA256SUMS").decode().splitlines()}
        assert listed == {name: digest(archive.read(name)) for name in archive.namelist() if name not in ("seal.json", "SHA256SUMS")}
        rows = 0
        for name in (name for name in listed if name.endswith(".jsonl")):
            lines = archive.read(name.replace(".jsonl", ".csv")).decode("utf-8-sig").splitlines()[1:]
            for line, proof in zip(lines, map(json.loads, archive.read(name).splitlines()), strict=True):
                n, row_id, day, amount, *_ = next(csv.reader([line]))
                entry = sealed(proof["record"])
                assert (int(n), digest(line.encode()), row_id) == (proof["n"], proof["row"], entry["noun_id"]), line
                assert (day, Decimal(amount) * 100) == (entry["facts"].get("day") or entry["facts"]["dated"], entry["facts"]["amount"]), line
                rows += 1
        assert rows == facts["movements"] + facts["bills"] > 0
        return rows


def main(folder: Path) -> None:
    books = sorted(folder.glob("*.xlsx"))
    count = sum(map(results_follow, books))
    assert count > 0
    office = find_calc(folder)
    if office:
        office_agrees(office, folder, books)
    rows = bundle_holds(folder / "audit.zip")
    print(f"{len(books)} workbooks, {count} formulas, {'with' if office else 'without'} LibreOffice; a bundle of {rows} rows")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
