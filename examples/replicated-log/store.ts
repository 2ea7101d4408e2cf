import { type LogEntry, memoryNetwork, openLog } from 'synod/log';

/** A key-value store that is replicated on every member. */
export interface Store {
  set(name: string, value: string): Promise<void>;
  get(name: string): Promise<string | undefined>;
  stop(): Promise<void>;
}

const members = ['a1', 'a2', 'a3'];
const network = memoryNetwork(members);

/** Opens the store on one member. All writes go through the log, so every member applies them in the same order. */
export async function openStore(id: string): Promise<Store> {
  let values = new Map<string, string>();
  const log = await openLog({
    id,
    members,
    transport: network.transport(id),
    // The log calls this periodically, so that it can compact old commands.
    snapshot: () => [JSON.stringify([...values])],
  });

  async function apply(entry: LogEntry): Promise<void> {
    if (entry.type === 'command') {
      const [name, value] = JSON.parse(Buffer.from(entry.command).toString());
      values.set(name, value);
      return;
    }
    // The commands that this member missed have been compacted, so it receives a snapshot instead.
    const chunks: Uint8Array[] = [];
    for await (const chunk of entry.chunks) chunks.push(chunk);
    values = new Map(JSON.parse(Buffer.concat(chunks).toString()));
  }

  async function applyAll(): Promise<void> {
    for await (const entry of log.entries()) await apply(entry);
  }
  const applying = applyAll();

  return {
    async set(name, value) {
      await log.propose(JSON.stringify([name, value]));
    },
    async get(name) {
      // A linearizable read: wait until every write acknowledged before this call is applied here.
      await log.applied(await log.barrier());
      return values.get(name);
    },
    async stop() {
      await log.stop();
      await applying;
    },
  };
}

/** Starts three members, writes on one of them, and reads on another. */
export async function run(): Promise<string | undefined> {
  const stores = await Promise.all(members.map(openStore));
  await stores[0]?.set('lunch', 'olives');
  const lunch = await stores[2]?.get('lunch');
  await Promise.all(stores.map((store) => store.stop()));
  return lunch;
}
