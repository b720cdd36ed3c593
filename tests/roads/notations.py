"""Writes a history in each notation, as a user's own program would. A writer returns None if its notation cannot say what the history says."""
import csv
import io
import json
import re
import unicodedata

from servers import NO_ANSWER


def lines(objects):
    return "".join(json.dumps(one, ensure_ascii=False) + "\n" for one in objects)


def header(history):
    return {"object": history.object.name, "clock": {"uncertainty": history.uncertainty}}


def request(op):
    return {"process": op.process, "op": op.name, **({} if op.key is None else {"key": op.key}), **op.given}


def answer(history, op):
    return {} if op.answer == NO_ANSWER else {history.answer_member(op): op.answer}


def rows(history):
    return [{**request(op), **answer(history, op), "call": op.call, "return": None if op.status == "unknown" else op.end, "status": op.status}
            for op in history.operations]


def event_rows(history):
    return [{"type": op.status if ends else "invoke", **request(op), **(answer(history, op) if ends else {}), "time": time}
            for time, _, op, ends in history.events()]


def initial(history):
    given = history.object.initial
    if given is None:
        return {}
    return {"initial": {str(op.key): given for op in history.operations} if history.object.keyed else given}


def native(history):
    return lines([{"clio": 1, **header(history), **initial(history)}, *rows(history)])


def recording(history):
    events = [{"complete": i, "status": op.status, **answer(history, op), "time": time} if ends else {"invoke": i, **request(op), "time": time}
              for time, i, op, ends in history.events()]
    return lines([{"clio_recording": 1, **header(history), **initial(history)}, *events])


def json_document(history):
    names = {"process": "client", "call": "start", "return": "end"}
    return json.dumps({**header(history), "operations": [{names.get(name, name): value for name, value in row.items()} for row in rows(history)]}, indent=1)


def jepsen_events(history, tuples):
    """With `tuples` the key stands in the value, as in Jepsen's independent keys."""
    events = []
    for time, _, op, ends in history.events():
        event = {"type": op.status.replace("unknown", "info") if ends else "invoke", "f": op.name, "process": op.process, "time": time, **op.given}
        event["value"] = [event.pop("expected"), event["value"]] if op.name == "cas" else event.get("value")
        if ends and op.name == "cas" and op.answer is False:
            event.update(type="fail", error="precondition-failed")
        elif ends and op.name != "cas" and op.answer != NO_ANSWER:
            event["value"] = op.answer
        if op.key is not None:
            event.update({"value": [op.key, event["value"]]} if tuples else {"key": op.key})
        events.append(event)
    return events


def edn(value, keyword=False):
    if isinstance(value, dict):
        return "{" + ", ".join(f"{name if name.isdigit() else ':' + name} {edn(member, name in ('type', 'f', 'error'))}" for name, member in value.items()) + "}"
    if isinstance(value, list):
        return "[" + " ".join(map(edn, value)) + "]"
    if keyword:
        return ":" + value
    return "nil" if value is None else json.dumps(value, ensure_ascii=False) + "N" * (type(value) is int and value >= 2**63)


def jepsen_edn(history, tuples=False):
    return "".join(edn(event) + "\n" for event in jepsen_events(history, tuples))


def jepsen_json(history):
    return json.dumps(jepsen_events(history, False))


def exact_cell(value):
    """JSON, except for plain names."""
    return value if isinstance(value, str) and re.fullmatch("[xy]", value) else json.dumps(value, ensure_ascii=False)


def bare_cell(value):
    """As csv.writer does it: strings as they are, and nothing for None."""
    return "" if value is None else value if isinstance(value, str) else json.dumps(value)


def bare_cells_say_all(history):
    """False if the bare cells of another history would be the same, so that no reader could tell."""
    given = [value for op in history.operations for value in (op.key, *op.given.values()) if value is not None]
    answers = [op.answer for op in history.operations if op.answer != NO_ANSWER]
    meanings = {"": "null"}
    for value in given + answers:
        if meanings.setdefault(bare_cell(value), json.dumps(value)) != json.dumps(value):
            return False
    # A word for nothing, such as None, shows itself to be a string only where it was given. A cell that spells a number is that number, and
    # spaces around a cell do not count; such a cell differs from the string within an array or a longer text.
    words = [value for value in answers if value in ("None", "none", "null", "N/A", " ") and value not in given]
    nested = history.object.name == "text" or any(isinstance(one, (list, dict)) for one in answers)
    return not words and not (nested and any(isinstance(one, str) and (spells_json(one) or one != one.strip()) for one in given))


def spells_json(text):
    try:
        json.loads(unicodedata.normalize("NFKC", text))  # a cell's full-width digits count as ASCII
    except ValueError:
        return False
    return True


def cells(row, cell):
    return {name: value if name in ("op", "status", "type") else "" if name == "return" and value is None else cell(value) for name, value in row.items()}


def table(make_rows, cell):
    def write(history):
        if cell is bare_cell and not bare_cells_say_all(history):
            return None
        written = [cells(row, cell) for row in make_rows(history)]
        out = io.StringIO()
        writer = csv.DictWriter(out, list({name: None for row in written for name in row}), lineterminator="\n")
        writer.writeheader()
        writer.writerows(written)
        return out.getvalue()
    return write


def logfmt(history):
    """As Go's slog writes it: quotes only where a value needs them, and <nil> for nothing."""
    def word(value):
        text = bare_cell(value)
        return "<nil>" if value is None else json.dumps(text, ensure_ascii=False) if re.search(r'[\s="]|^$', text) else text

    if not bare_cells_say_all(history):
        return None
    return "".join("level=info " + " ".join(f"{name}={word(value)}" for name, value in row.items()) + "\n" for row in rows(history))


def shows_its_object(history):
    """False for a text that is only read and written, like a register. Only a header or --object can tell them apart."""
    return history.object.name != "text" or any(op.name == "append" for op in history.operations)


def keeps_its_processes(history):
    """False if a renumbered process begins with a release, because Jepsen's reader then takes it for the one that had crashed."""
    first = {op.process: op.name for op in reversed(history.operations) if op.status != "fail"}
    return not any(process > 2 and name == "release" for process, name in first.items())


def in_jepsen(write):
    return one_clock(lambda history: write(history) if keeps_its_processes(history) else None)


def one_clock(write):
    """For notations that cannot state a clock uncertainty."""
    return lambda history: None if history.uncertainty else write(history)


WITH_HEADER = ("native.jsonl", "recording.rec", "document.json")
# By the end of the file's name.
NOTATIONS = {
    "native.jsonl": native,
    "recording.rec": recording,
    "document.json": json_document,
    "jepsen.edn": in_jepsen(jepsen_edn),
    "jepsen-tuples.edn": in_jepsen(lambda history: jepsen_edn(history, tuples=True)),
    "jepsen.json": in_jepsen(jepsen_json),
    "rows.csv": one_clock(table(rows, exact_cell)),
    "events.csv": one_clock(table(event_rows, exact_cell)),
    "bare-rows.csv": one_clock(table(rows, bare_cell)),
    "bare-events.csv": one_clock(table(event_rows, bare_cell)),
    "logfmt.log": one_clock(logfmt),
}
