"""A server hands out numbered tickets to two workers, and is restarted once. Prints the log of all three.

    python3 tickets.py > tickets.jsonl
    python3 tickets.py --fixed > fixed.jsonl
"""
import json
import sys

SAVE_INTERVAL = 1 if '--fixed' in sys.argv else 2


def log(host, event, **fields):
    print(json.dumps({'host': host, 'event': event, **fields}))


class Server:
    def __init__(self, disk):
        self.disk, self.last = disk, disk.get('last', 0)

    def grant(self, worker, request):
        self.last += 1
        if self.last % SAVE_INTERVAL == 0:
            self.disk['last'] = self.last
        log('server', 'grant', worker=worker, request=request, ticket=self.last)
        return self.last


disk = {}
server = Server(disk)
for number in range(1, 6):
    if number == 4:
        server = Server(disk)
        log('server', 'restart')
    worker, request = f'worker{2 - number % 2}', f'r{number}'
    log(worker, 'ask', request=request)
    log(worker, 'got', request=request, ticket=server.grant(worker, request))
    log('server', 'metrics', granted=number)
