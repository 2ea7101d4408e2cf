import { text } from 'node:stream/consumers';
import { memoryNetwork } from '@synod/log';
import { replicate, type StateMachine } from '@synod/services';

/** A replicated counter. */
function counter(): StateMachine<number, number, null, number> {
  let count = 0;
  return {
    apply(number) {
      count += number;
      return count;
    },
    query: () => count,
    snapshot: () => [String(count)],
    async restore(chunks) {
      count = Number(await text(chunks));
    },
  };
}

const members = ['a1', 'a2', 'a3'];
const network = memoryNetwork(members);

/** Starts three members, increments the counter on two of them, and reads from the third. */
export async function run(): Promise<number> {
  const join = (id: string) => replicate(counter, { id, members, transport: network.transport(id) });
  const [first, second, third] = await Promise.all([join('a1'), join('a2'), join('a3')]);
  await Promise.all([first.execute(1), second.execute(2)]);
  const count = await third.read(null);
  await Promise.all([first.stop(), second.stop(), third.stop()]);
  return count;
}
