// A member of a state machine that records the version under which it applied each command.
// Arguments: the services package of a release, `machineVersion`, and the options of `replicate` as JSON.
import { json } from 'node:stream/consumers';

const [services, machineVersion, options] = process.argv.slice(2);
const { replicate } = await import(services);

function versionByKey() {
  let versions = {};
  return {
    machineVersion: Number(machineVersion),
    apply: (key, { version = 1 }) => (versions[key] = version),
    query: () => versions,
    snapshot: () => [JSON.stringify(versions)],
    async restore(chunks) {
      versions = await json(chunks);
    },
  };
}

const member = await replicate(versionByKey, JSON.parse(options));
process.on('SIGTERM', () => void member.stop());
await member.stopped;
