// The mailbox of mailbox.ts as a standalone program. The first argument names a seeded bug.
import { createInterface } from 'node:readline';

const [bug = 'none', messages = '3'] = process.argv.slice(2);
const last = Number(messages);
let sent = [];
let taken = {};
let requestCount = 0;

function step({ step: action, params, expected }) {
  if (action === 'Send') {
    if (bug === 'loses' && params.n === 2) return true;
    sent = [...new Set([...sent, params.n])];
    return true;
  }
  if (action === 'Take') {
    const later = sent.filter((n) => n > taken[params.r]);
    const intended = expected?.last[params.r];
    const n = later.includes(intended) ? intended : later.at(-1);
    if (n === undefined) return false;
    taken[params.r] = n;
    return true;
  }
  if (!Object.values(taken).includes(last)) return bug === 'clears';
  if (bug === 'exits') process.exit(3);
  if (bug === 'errs') throw new Error('the disk is full');
  sent = [];
  taken = Object.fromEntries(Object.keys(taken).map((r) => [r, 0]));
  return true;
}

function respond(request) {
  if (bug === 'text') return 'ready';
  if (bug === 'array') return '[]';
  if (bug === 'empty') return '{}';
  if (bug === 'twice') return '{"ok":true}\n{"ok":true}';
  if (bug === 'long') return 'x'.repeat(20_000_000);
  if ('reset' in request) {
    [sent, taken] = [request.reset.sent['#set'], { ...request.reset.last }];
    return JSON.stringify({ ok: true });
  }
  if (bug === 'no-ok') return '{"okay":true}';
  if ('step' in request) return JSON.stringify({ ok: step(request) });
  return JSON.stringify({ state: { sent: { '#set': sent }, last: taken } });
}

for await (const line of createInterface({ input: process.stdin })) {
  requestCount += 1;
  if (bug === 'silent' || (bug === 'pid' && requestCount > 1)) continue;
  if (bug === 'pid') {
    console.log(JSON.stringify({ ok: true, pid: process.pid }));
    continue;
  }
  try {
    console.log(respond(JSON.parse(line)));
  } catch (error) {
    console.log(JSON.stringify({ error: error.message }));
  }
}
