"""Reads what a running demo publishes with checkers that others wrote: check.py BASE_URL. Faults go to standard error, with exit code 1."""

import contextlib
import io
import json
import re
import sys
import urllib.error
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from itertools import islice
from typing import Any, NamedTuple

import atoma
import feedparser
import icalendar
import vobject
from demo_clock import read_demo_seconds
from geojson_pydantic import FeatureCollection
from jsonschema import Draft202012Validator
from openapi_spec_validator import OpenAPIV31SpecValidator
from pabulib.checker import Checker

Json = dict[str, Any]

# Addresses read for each route of the API: the first few, then a sample that reaches down to the hamlets.
ALIKE_MAX = 5
STRIDE = 15
# The files and pages that belong to an answer of the API.
BESIDE = {
    "places": ["/p/{}/feed.atom", "/p/{}/public.atom", "/p/{}/meetings.ics", "/p/{}/facilities.geojson", "/p/{}/matters.geojson"],
    "matters": ["/m/{}/feed.atom"],
    "meetings": ["/meetings/{}/calendar.ics"],
    "rosters": ["/rosters/{}/turns.ics"],
}
# A run that met none of one of these has proved nothing about it.
EXPECTED = ["ballot files", "events", "empty calendars", "entries", "points", "problems"]

seen: Counter[str] = Counter()
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Answer(NamedTuple):
    status: int
    media_type: str
    text: str


def get(path: str) -> Answer:
    try:
        response = opener.open(sys.argv[1] + path, timeout=120)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return Answer(response.status, response.headers.get_content_type(), response.read().decode())


def ballots(text: str) -> Iterator[str]:
    with contextlib.redirect_stdout(io.StringIO()):
        result = Checker().process_files([text])[1]["results"]
    seen["ballot files"] += 1
    found = result["errors"] | result.get("warnings", {})
    # The file is fixed before a lot is drawn, so it names no winners.
    yield from (f"{kind}: {details}" for kind, details in found.items() if kind != "missing selected field in projects")


def calendar(text: str) -> Iterator[str]:
    vobject.readOne(text, validate=True)
    whole = icalendar.Calendar.from_ical(text)
    yield from (str(error) for part in whole.walk() for error in part.errors)
    events = whole.walk("VEVENT")
    seen.update({"events": len(events), "empty calendars": int(not events)})
    if not whole.subcomponents:
        yield "no component"
    if len({event["UID"] for event in events}) < len(events):
        yield "a UID twice"
    for event in events:
        if missing := [name for name in ("SEQUENCE", "DTSTAMP", "DTEND", "SUMMARY") if event.get(name, "") == ""]:
            yield f"an event without {missing}"
        elif event.decoded("DTEND") <= event.decoded("DTSTART"):
            yield "an event without length"


def feed(text: str) -> Iterator[str]:
    if error := feedparser.parse(io.BytesIO(text.encode())).get("bozo_exception"):
        yield str(error)
    whole = atoma.parse_atom_bytes(text.encode())
    seen["entries"] += len(whole.entries)
    if len({entry.id_ for entry in whole.entries}) < len(whole.entries):
        yield "an id twice"
    for part in [whole, *whole.entries]:
        if not part.title.value:
            yield f"{part.id_} has no title"
        if part.updated > min(datetime.fromtimestamp(read_demo_seconds(), UTC), whole.updated):
            yield f"{part.id_} is dated later than its feed, or in the future"


def features(text: str) -> Iterator[str]:
    collection: FeatureCollection[Any] = FeatureCollection.model_validate_json(text)
    for feature in collection.features:
        if feature.geometry:
            seen["points"] += 1
            longitude, latitude = feature.geometry.coordinates
            if not (73 < longitude < 136 and 3 < latitude < 54):
                yield f"{feature.id} lies outside China"


FILES: dict[str, tuple[str, Callable[[str], Iterator[str]]]] = {
    "pb": ("text/plain", ballots),
    "ics": ("text/calendar", calendar),
    "atom": ("application/atom+xml", feed),
    "geojson": ("application/geo+json", features),
}


def file(path: str) -> Iterator[str]:
    media_type, check = FILES[path.rpartition(".")[2]]
    answer = get(path)
    if (answer.status, answer.media_type) != (200, media_type):
        yield f"answers {answer.status} {answer.media_type}"
        return
    try:
        yield from check(answer.text)
    except Exception as error:  # Each reader refuses with an exception of its own.
        yield repr(error)


def as_described(document: Json, route: str, answer: Answer) -> Iterator[str]:
    content = document["paths"][route]["get"]["responses"].get(str(answer.status), {}).get("content", {})
    if answer.media_type not in content:
        yield f"{answer.status} {answer.media_type} is not described"
        return
    seen["answers" if answer.status == 200 else "problems"] += 1
    schema = content[answer.media_type]["schema"] | {"components": document["components"]}
    yield from (f"{error.json_path}: {error.message[:200]}" for error in Draft202012Validator(schema).iter_errors(json.loads(answer.text)))


def crawl(routes: list[str]) -> Iterator[tuple[str, str, Answer]]:
    """Route, path and answer of each list, of what the answers link to, and of one missing thing for each route."""
    paths = [re.sub(r"\{\w+\}", "none", route) for route in routes] + ["/api/v1/public?kind=poll"]
    asked: Counter[str] = Counter()
    for path in paths:
        route = next(one for one in routes if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", one), path.partition("?")[0]))
        asked[route] += 1
        if asked[route] <= ALIKE_MAX or asked[route] % STRIDE == 0:
            answer = get(path)
            yield route, path, answer
            paths.extend(link for link in re.findall(r'"(/api/[^"]+)"', answer.text) if link not in paths)


def files_of(path: str, answer: Answer) -> Iterator[str]:
    if answer.status == 200 and (thing := re.fullmatch(r"/api/v1/(\w+)/([^/?]+)", path)):
        yield from (pattern.format(thing[2]) for pattern in BESIDE.get(thing[1], []))
    for page in re.findall(r'"(/polls/[^"/]+)"', answer.text):
        yield from re.findall(r'href="([^"]+\.pb)"', get(page).text)


def faults() -> Iterator[str]:
    document = json.loads(get("/api/v1/openapi.json").text)
    yield from (f"openapi.json: {error.message[:200]}" for error in OpenAPIV31SpecValidator(document).iter_errors())
    files: set[str] = set()
    places: list[str] = []
    for route, path, answer in crawl(list(document["paths"])):
        yield from (f"{path}: {fault}" for fault in as_described(document, route, answer))
        files.update(files_of(path, answer))
        places.extend(re.findall(r'"/api/v1/places/([^"]+)"', answer.text))
    calendars = (f"/p/{code}/meetings.ics" for code in dict.fromkeys(places))
    files.update(islice((path for path in calendars if "BEGIN:VEVENT" not in get(path).text), 1))
    for path in sorted(files):
        yield from (f"{path}: {fault}" for fault in file(path))
    yield from (f"the demo has no {kind}" for kind in EXPECTED if not seen[kind])


if __name__ == "__main__":
    report = "\n".join(dict.fromkeys(faults()))
    print(", ".join(f"{count} {kind}" for kind, count in seen.items()))
    sys.exit(report or 0)
