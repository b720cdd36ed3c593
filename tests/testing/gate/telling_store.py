"""Servers that tell each other of every write over HTTP. Node 0 serves the client of tiny_store.py.

    python3 -S telling_store.py ID PORTS [FLAW]

With the flaw `trips`, node 0 logs a strange line at the third write, and exits at the fourth.
"""
import _socket
import sys

node, ports = int(sys.argv[1]), [int(port) for port in sys.argv[2].split(",")]


def tell(port, key, value):
    body = '{"key":"%s","value":%s,"padding":"%s","last":true}' % (key, value, "x" * 200)
    head = "POST /told HTTP/1.1\r\nHost: peer\r\nAuthorization: Bearer hunter2\r\nContent-Length: %d\r\n\r\n" % len(body)
    peer, datagrams = _socket.socket(), _socket.socket(type=_socket.SOCK_DGRAM)
    datagrams.sendto(b"\x00\xff" + key.encode(), ("127.0.0.1", port))
    peer.settimeout(0.1)
    try:
        peer.connect(("127.0.0.1", port))
        peer.sendall((head + body).encode())
    except OSError:
        pass
    peer.close()
    datagrams.close()


def all_pieces(connection):
    """A request has no end mark, so it ends when nothing more comes."""
    request = connection.recv(100)
    connection.settimeout(0.02)
    try:
        while piece := connection.recv(100):
            request += piece
    except OSError:
        pass
    return request


listener = _socket.socket()
listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
listener.bind(("127.0.0.1", ports[node]))
listener.listen(100)
registers, writes = {}, 0
print("became leader in term 1" if node == 0 else "too few votes to become leader")
while True:
    connection = _socket.socket(fileno=listener._accept()[0])
    connection.settimeout(1)
    try:
        while node != 0 and connection.recv(1000):
            pass
        words = all_pieces(connection).decode().split() if node == 0 else []
        if len(words) == 2:
            writes += 1
            print("write", writes, "is", words[1])
            if "trips" in sys.argv and writes == 3:
                print("the index looks odd")
            if "trips" in sys.argv and writes == 4:
                sys.exit("cannot write " + words[1])
            registers[words[0]] = words[1]
            for other in ports[1:]:
                tell(other, *words)
        if words:
            connection.sendall(registers.get(words[0], "null").encode())
    except OSError:
        pass
    connection.close()
