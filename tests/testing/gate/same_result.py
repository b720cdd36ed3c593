"""Whether two results of a gate differ in nothing but times and places: same_result.py A.json B.json"""

import json
import sys


def what_counts(value):
    if isinstance(value, dict):
        return {name: what_counts(each) for name, each in value.items() if name not in ("elapsed_ms", "folder", "command")}
    return [what_counts(each) for each in value] if isinstance(value, list) else value


first, second = (what_counts(json.load(open(path, encoding="utf-8"))) for path in sys.argv[1:])
different = sorted(name for name in first.keys() | second.keys() if first.get(name) != second.get(name))
if different:
    sys.exit(f"the results differ in {', '.join(different)}")
print("the results are the same")
