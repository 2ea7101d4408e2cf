import { serveStore } from '@synod/services';

// A store member that listens on all its ports. Argument: its configuration as JSON.
const member = await serveStore(JSON.parse(process.argv[2] ?? '{}'), () => {});
await member.stopped;
