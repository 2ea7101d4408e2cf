import { createInterface } from 'node:readline';

let state;
function handle({ reset, step, snapshot }) {
  if (reset) state = { online: false, slots: 2 };
  else if (snapshot) return { snapshot: state };
  else if (!step) return { state: { online: state.online } };
  else if (step === 'Connect' && !state.online && state.slots > 0)
    state = { online: true, slots: state.slots - 1 };
  // Bug: the slot is not returned.
  else if (step === 'Disconnect' && state.online) state = { ...state, online: false };
  else return { ok: false };
  return { ok: true };
}
for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(handle(JSON.parse(line))));
