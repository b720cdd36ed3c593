import os
import tempfile

import clio

with tempfile.TemporaryDirectory() as folder, clio.Recorder(os.path.join(folder, "history.rec")) as recorder:
    with recorder.invoke("client 1", "write", "x", 5) as write:  # before the request is sent
        recorder.ok(write)                                       # after the response has arrived
    with recorder.invoke("client 2", "read", "x") as read:
        recorder.ok(read, None)                                  # the store responded that x has no value

    verdict = clio.check(recorder, "linearizable")
    print(verdict.answer, verdict.explanation, verdict.operations, sep="\n")
