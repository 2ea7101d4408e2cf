// A user of `replicate`, whose state grows by much more than the size of its commands. Each URL path names an action.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { replicate } from '@synod/services';

const { machineVersion, port, ...options } = JSON.parse(process.argv[2]);

function growing() {
  let state = '';
  return {
    machineVersion,
    apply: ({ bytes }) => (state += 'x'.repeat(bytes)).length,
    query: () => state.length,
    snapshot: () => [state],
    restore: async (chunks) => void (state = await text(chunks)),
  };
}

const member = await replicate(growing, { ...options, log: (line) => console.error(JSON.stringify(line)) });
process.on('SIGTERM', () => member.stop().then(() => process.exit()));
member.stopped.catch((error) => {
  console.error(error);
  process.exit(1);
});

const actions = {
  grow: (bytes) => member.execute({ bytes }),
  pad: (bytes) => member.execute({ bytes: 0, padding: 'x'.repeat(bytes) }),
  read: () => member.read(),
  snapshot: () => member.takeSnapshot(),
  status: () => member.status(),
};
createServer(async ({ url }, response) => {
  const [, action, bytes] = url.split('/');
  try {
    response.end(JSON.stringify((await actions[action](Number(bytes))) ?? null));
  } catch (error) {
    response.writeHead(503).end(String(error));
  }
}).listen(port, '127.0.0.1');
