# What does gzip cost nginx? Needs nginx on the PATH. Both servers send one page of these docs.
url: http://{host}:{port}/tutorial.md
header: 'Accept-Encoding: gzip'
command: nginx -v; exec nginx -e stderr -p "$PWD" -c {config}
suites: roundtrip
variants:
  plain: {config: nginx/plain.conf}
  gzip: {config: nginx/gzip.conf}
