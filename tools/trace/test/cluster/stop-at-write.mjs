// Preloaded into a member. Once the file $ARMED exists, the member sends itself $SIGNAL after its $POINT-th change to a disk.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const { ARMED, HELD, SIGNAL, POINT } = process.env;
let changes = 0;

function onChange() {
  if (!fs.existsSync(ARMED) || (changes += 1) !== Number(POINT)) return;
  fs.rmSync(HELD, { force: true });
  process.kill(process.pid, SIGNAL);
}

// A large store's snapshot ends long after the writes that follow a switch. The file $HELD makes a small one as slow.
const { open } = fs.promises;
fs.promises.open = async (path, ...rest) => {
  while (/snapshot\.\d+\.new$/.test(path) && fs.existsSync(HELD)) await sleep(5);
  return open(path, ...rest);
};

const { write } = fs;
fs.write = (...args) => {
  const callback = args.pop();
  write(...args, (...result) => {
    onChange();
    callback(...result);
  });
};
for (const name of ['rename', 'rm']) {
  const original = fs.promises[name];
  fs.promises[name] = (...args) => original(...args).then(onChange);
}
syncBuiltinESMExports();
