"""Puts a night together without our code: night.py INDEX ARCHIVE. It fails at the first fault.

It follows docs/formats/nights.md, needs only the standard library, and writes a new zip archive that `wugong restore` takes.
"""

import gzip
import hashlib
import io
import json
import os
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Tier = list[dict[str, Any]]


def require(holds: bool, fault: str) -> None:
    if not holds:
        sys.exit(fault)


def piece(folder: Path, name: str) -> bytes:
    content = gzip.decompress((folder / "pieces" / name[:2] / name[2:]).read_bytes())
    require(hashlib.sha256(content).hexdigest() == name, f"the piece {name} does not match its name")
    return content


def pieces_of_contents(index: Path) -> list[str]:
    *lines, last = index.read_bytes().splitlines(keepends=True)
    require(lines[:1] in ([b"wugong.night.1\n"], [b"wugong.night.3\n"]), f"{index} is no index")
    require(last.decode() == f"end {hashlib.sha256(b''.join(lines)).hexdigest()}\n", f"{index} is damaged")
    return [line.decode().strip() for line in lines[1:]]


def lines_of(folder: Path, tiers: list[Tier]) -> Iterator[bytes]:
    """Yield the lines of the lowest tier, with those of the tiers above in their positions."""
    if not tiers:
        return
    above = lines_of(folder, tiers[1:])
    waiting = next(above, b"")
    for cut in tiers[0]:
        content = piece(folder, cut["piece"])
        lines = io.BytesIO(content).readlines()
        require(len(content) == cut["bytes"] and hashlib.sha256(lines[0]).hexdigest()[:16] == cut["first"], f"{cut} does not describe its piece")
        for done, line in enumerate(lines):
            position = f"{cut['piece'][:16]} {done} ".encode()
            while waiting.startswith(position):
                yield waiting.removeprefix(position)
                waiting = next(above, b"")
            yield line
    require(not waiting, "a line of an upper tier has no position")


def main(index: Path, archive: Path) -> None:
    folder = index.resolve().parent.parent
    contents = json.loads(b"".join(piece(folder, name) for name in pieces_of_contents(index)))
    manifest, depth = contents["manifest"], 0
    # The archive holds names and the secret.
    os.umask(0o077)
    with zipfile.ZipFile(archive, "x", zipfile.ZIP_DEFLATED) as out:
        for part in manifest["parts"]:
            name, digest = part["name"], hashlib.sha256()
            ranges = contents.get("ranges", {}).get(name)
            sections = [(json.loads(piece(folder, one["tiers"])), one["sha256"]) for one in ranges or []]
            with out.open(name, "w", force_zip64=True) as file:
                for tiers, wanted in sections or [(contents["tiers"].get(name), part["sha256"])]:
                    own, depth = hashlib.sha256(), max(depth, len(tiers or []))
                    for block in [piece(folder, wanted)] if tiers is None else lines_of(folder, tiers):
                        own.update(block)
                        digest.update(block)
                        file.write(block)
                    require(own.hexdigest() == wanted, f"{name} does not match the manifest")
            part["sha256"] = digest.hexdigest()
        out.writestr("manifest.json", json.dumps(manifest))
    print(f"{len(manifest['parts'])} parts, at most {depth} tiers")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
