import { createInterface } from 'node:readline';

let status;
function handle({ reset, step }) {
  if (reset) status = 'draft';
  else if (step === 'Submit' && status === 'draft') status = 'submitted';
  else if (step === 'Approve' && status === 'submitted')
    status = 'approved'; // The bug: anyone can approve.
  else return step ? { ok: false } : { state: { status } };
  return { ok: true };
}
for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(handle(JSON.parse(line))));
