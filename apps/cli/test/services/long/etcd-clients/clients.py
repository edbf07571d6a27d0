"""Uses python3-etcd3 (gRPC) and python3-etcd3gw (JSON) on one port, and prints what they see as JSON."""
import json
import os
import sys

import etcd3
from etcd3gw.client import Etcd3Client

port = int(sys.argv[1])
grpc = etcd3.client('127.0.0.1', port, timeout=60)
http = Etcd3Client(host='127.0.0.1', port=port, api_path='/v3/', timeout=60)
seen = {}

grpc.put('fruit', 'apple')
seen['read'] = [http.get('fruit')[0].decode()]
seen['replaced'] = [http.replace('fruit', 'apple', 'pear'), grpc.replace('fruit', 'apple', 'plum')]
seen['read'].append(grpc.get('fruit')[0].decode())

seen['renewed'] = [grpc.lease(300).refresh()[0].TTL, http.lease(400).refresh()]

with grpc.lock('one') as one, http.lock('other') as other:
    seen['locked'] = [one.is_acquired(), other.is_acquired()]

by_grpc, _ = grpc.watch('fruit', start_revision=1)
by_http, _ = http.watch('fruit', start_revision=1)
seen['watched'] = [next(by_grpc).value.decode(), next(by_http)['kv']['value'].decode()]

seen['leader'] = grpc.status().leader.name
seen['members'] = [member['name'] for member in http.members()]

print(json.dumps(seen), flush=True)
# The threads of the watches never end.
os._exit(0)
