import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { replicate, type StateMachine } from 'synod/services';

interface SignUp {
  readonly name: string;
  readonly person: string;
}

/** The replicated state machine: a map from each name to the person who owns it. */
function names(): StateMachine<SignUp, string, string, boolean> {
  let owners = new Map<string, string>();
  return {
    apply({ name, person }) {
      // Every machine applies the same commands in the same order, so the same person comes first on all of them.
      const owner = owners.get(name) ?? person;
      owners.set(name, owner);
      return owner;
    },
    query: (name) => owners.has(name),
    snapshot: () => [JSON.stringify([...owners])],
    async restore(chunks) {
      owners = new Map(JSON.parse(await text(chunks)));
    },
  };
}

const [id = '', port = '8600'] = process.argv.slice(2);
const machines = ['a1', 'a2', 'a3'];
if (!machines.includes(id)) {
  console.error('usage: sign-up.mts a1|a2|a3 [PORT]');
  process.exit(2);
}

/** Each machine has two ports: one for its peers and one for its web page. */
const portOf = (machine: string, kind: 'members' | 'page'): number =>
  Number(port) + Number(machine.slice(1)) + (kind === 'page' ? 10 : 0);
const members = Object.fromEntries(
  machines.map((machine) => [machine, `127.0.0.1:${portOf(machine, 'members')}`]),
);
const pages = machines.map((machine) => `127.0.0.1:${portOf(machine, 'page')}`);

const state = await replicate(names, { id, members, data: `data/${id}` });
const page = readFileSync(new URL('page.html', import.meta.url), 'utf8').replace(
  'MACHINES',
  JSON.stringify(pages),
);

const server = createServer(async (request, response) => {
  if (request.method !== 'POST') {
    response.setHeader('content-type', 'text/html; charset=utf-8').end(page);
    return;
  }
  // Pages served by the other machines fail over to this one.
  response.setHeader('access-control-allow-origin', '*');
  const signUp = await parseSignUp(request);
  if (signUp === undefined) {
    response.writeHead(400).end();
    return;
  }
  try {
    const owner = await state.execute(signUp);
    response.end(owner === signUp.person ? 'yours' : 'taken');
  } catch {
    // It is safe to retry, because the owner of a name gets the same response again.
    response.writeHead(503).end();
  }
});
const pagePort = portOf(id, 'page');
server.listen(pagePort, '127.0.0.1', () => console.log(`${id}: http://127.0.0.1:${pagePort}`));

async function parseSignUp(request: IncomingMessage): Promise<SignUp | undefined> {
  if (Number(request.headers['content-length'] ?? Infinity) > 1000) return undefined;
  const [name = '', person = ''] = (await text(request)).split('\n').map((line) => line.trim());
  // Normalize the name, so that "Ada" and "ada" are the same.
  return name === '' || person === '' ? undefined : { name: name.normalize('NFKC').toLowerCase(), person };
}
