import { serveStore } from '@synod/services';

// A member of the key-value store with all its ports. Argument: its configuration as JSON.
const member = await serveStore(JSON.parse(process.argv[2] ?? '{}'), () => {});
await member.stopped;
