// Preloaded into a member. Once the file $ARMED exists, the member sends itself $SIGNAL after its $POINT-th change to a disk.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const { ARMED, SIGNAL, POINT } = process.env;
let changes = 0;

function onChange() {
  if (fs.existsSync(ARMED) && (changes += 1) === Number(POINT)) process.kill(process.pid, SIGNAL);
}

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
