// Records samples of the data that a release writes, from a built clone; see docs/internals/compatibility-tests.md.
//
//   npx tsx tools/dev/setup/compatibility/record.ts COMMIT [DIR] [FILE...]
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeClientRecordSample } from './client-records.js';
import { thisClone } from './clone.js';
import { writeCourseSample } from './course.js';
import { writeLeaseSample } from './lease-checkpoints.js';
import { writeVersionSample } from './machine-versions.js';
import { writeDirectorySample } from './model-directory.js';
import { writePaxosSample } from './paxos-traces.js';
import { writeClockSample } from './pending-clocks.js';
import { writeQuarantineSamples } from './quarantine.js';
import { writeBufferedRaftSample, writeRaftSample } from './raft-traces.js';
import { writeRecoverySample } from './recovery-point.js';
import { readSample, releasesDir, releasesWith } from './releases.js';
import { writeTokenSamples } from './replay-tokens.js';
import { writeProjectSample, writeProofSample, writeScheduleSamples, writeSegmentSample } from './samples.js';
import { writeSearchSample } from './search-checkpoint.js';
import { writeSettingsSample } from './settings.js';
import { writeMemberSample, writeRaisedSample } from './stored-data.js';
import { writeCopySample } from './unconfirmed-copies.js';

/** The files recorded for a release. Each has a function that produces its JSON, and the number of levels to pretty-print. */
const files: Readonly<Record<string, readonly [read: (root: string) => unknown, levels: number]>> = {
  'settings.json': [writeSettingsSample, 2],
  'member.json': [writeMemberSample, 3],
  'nearly-full-member.json': [(root) => writeMemberSample(root, 1_000_000), 3],
  'raised-segment.json': [writeRaisedSample, 3],
  'project.json': [writeProjectSample, 2],
  'schedules.json': [writeScheduleSamples, 2],
  'segments.json': [writeSegmentSample, 2],
  'proof.json': [writeProofSample, 1],
  'quarantines.json': [writeQuarantineSamples, 3],
  'lease-checkpoints.json': [writeLeaseSample, 2],
  'client-records.json': [writeClientRecordSample, 2],
  'raft-traces.json': [writeRaftSample, 2],
  'buffered-raft-traces.json': [writeBufferedRaftSample, 2],
  'paxos-traces.json': [writePaxosSample, 2],
  'machine-versions.json': [writeVersionSample, 2],
  'recovery-point.json': [writeRecoverySample, 2],
  'unconfirmed-copies.json': [writeCopySample, 2],
  'pending-clocks.json': [writeClockSample, 2],
  'model-directory.json': [writeDirectorySample, 2],
  'replay-tokens.json': [writeTokenSamples, 1],
  'course.json': [writeCourseSample, 1],
  'search-checkpoint.json': [writeSearchSample, 2],
};

function format(value: unknown, levels: number, indent = ''): string {
  if (levels === 0 || typeof value !== 'object' || Array.isArray(value)) return JSON.stringify(value);
  const lines = Object.entries(value ?? {}).map(
    ([key, inner]) => `${indent} ${JSON.stringify(key)}: ${format(inner, levels - 1, `${indent} `)}`,
  );
  if (lines.length === 0) return '{}';
  return `{\n${lines.join(',\n')}\n${indent}}`;
}

const [commit, root = thisClone, ...selected] = process.argv.slice(2);
if (commit === undefined || !/^[\da-f]{7,40}$/.test(commit) || selected.some((name) => !(name in files)))
  throw new Error(`usage: record.ts COMMIT [DIRECTORY] [${Object.keys(files).join(' | ')}]...`);
const dir = join(releasesDir, commit);
mkdirSync(dir, { recursive: true });
for (const [name, [read, levels]] of Object.entries(files)) {
  if (selected.length > 0 && !selected.includes(name)) continue;
  const file = join(dir, name);
  // A recorded file is never overwritten, because that would hide a breaking change.
  if (existsSync(file)) {
    console.log(`kept ${file}`);
    continue;
  }
  const text = `${format(await read(resolve(root)), levels)}\n`;
  const twin = releasesWith(name).find((release) => readSample(join(release, name)) === text);
  if (twin === undefined) writeFileSync(file, text);
  console.log(twin === undefined ? `wrote ${file}` : `omitted ${name}, which equals that of ${twin}`);
}
