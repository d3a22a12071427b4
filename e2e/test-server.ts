import { createServer, type IncomingMessage } from 'node:http';
import sirv from 'sirv';
import { fileWithTestFonts, type ServedFile } from './fonts.ts';
import { isSwitchedOn } from './server-switches.ts';

/** Serves the built page to the browser tests, on the port in its argument. Each test starts with an empty cache. */
const files = sirv('dist', { maxAge: 3600 });

createServer((request, response) => {
  response.setHeader('vary', 'cookie');
  const file = replacementFor(request);
  if (file === null) files(request, response);
  else response.writeHead(200, { 'content-type': file.type, 'cache-control': 'max-age=3600' }).end(file.body);
}).listen(Number(process.argv[2]), 'localhost');

function replacementFor(request: IncomingMessage): ServedFile | null {
  const { pathname } = new URL(request.url ?? '/', 'http://localhost');
  if (isSwitchedOn(request, 'hold-machines') && pathname.startsWith('/assets/machine-worker-'))
    return { type: 'text/javascript', body: '' };
  return isSwitchedOn(request, 'test-fonts') ? fileWithTestFonts(pathname) : null;
}
