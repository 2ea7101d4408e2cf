import { serveStore } from '@synod/services';

// Runs a store member, including its HTTP and etcd listeners. Argument: its configuration as JSON.
const member = await serveStore(JSON.parse(process.argv[2] ?? '{}'), () => {});
await member.stopped;
