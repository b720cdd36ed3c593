import asyncio
import sys
import uvicorn
from store import ask


async def app(scope, receive, send):
    body, part = b"", {"more_body": True}
    while part.get("more_body"):
        part = await receive()
        body += part["body"]
    reply = await asyncio.to_thread(ask, scope["path"], body.decode())
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body", "body": reply})


uvicorn.run(app, host="127.0.0.1", port=int(sys.argv[1]), lifespan="off")
