import { createInterface } from 'node:readline';

let s;
function step(action) {
  if (action === 'Board' ? !(s <= 2) : s === 0) return false;
  s += action === 'Board' ? 1 : -1;
  return true;
}
for await (const line of createInterface({ input: process.stdin })) {
  const r = JSON.parse(line);
  let answer;
  try {
    if ('reset' in r) {
      s = 0;
      answer = { ok: true };
    } else if ('step' in r) answer = { ok: step(r.step, r.params) };
    else answer = { state: { riders: s } };
  } catch (error) {
    answer = { error: error.message };
  }
  console.log(JSON.stringify(answer));
}
