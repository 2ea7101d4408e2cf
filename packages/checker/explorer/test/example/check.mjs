import { checkModel } from '@synod/explorer';
import { key } from '@synod/tla';

const result = await checkModel(new URL('Door.tla', import.meta.url), { timeoutMs: 60_000 });
console.log(result.message);

if (result.verdict === 'violated') {
  const { steps, loop } = result.counterexample;
  for (const { action = 'Init', state } of steps) console.log(`${action}: ${key(state)}`);
  if (loop) console.log(`${loop.action ?? 'Stuttering'}: back to steps[${loop.start}]`);
}
process.exitCode = result.verdict === 'holds' ? 0 : 1;
