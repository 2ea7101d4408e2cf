// The starting point for the maintainer of a Raft library.

import { kitWorkflow } from './kit-workflow.js';
import type { Template } from './template.js';

/** Has every kind of line, so that it serves as a reference for the storage wrapper. */
const example = `{"trace":1,"spec":"ObservedRaft","order":"total","constants":{"Voters":["s1","s2","s3"],"FirstIndex":1}}
{"action":"Vote","params":{"server":"s1","candidate":"s1","term":1},"meta":"term and vote are saved; a candidate votes for itself"}
{"action":"Vote","params":{"server":"s2","candidate":"s1","term":1}}
{"action":"Lead","params":{"server":"s1","term":1},"meta":"optional"}
{"action":"Store","params":{"server":"s1","index":1,"term":1,"command":"x=1"},"meta":"one entry is saved"}
{"action":"Store","params":{"server":"s2","index":1,"term":1,"command":"x=1"}}
{"action":"Commit","params":{"server":"s1","index":1},"meta":"the commit index advances"}
{"action":"Store","params":{"server":"s1","index":2,"term":1,"command":"x=2"}}
{"action":"Vote","params":{"server":"s2","candidate":"s2","term":2}}
{"action":"Vote","params":{"server":"s3","candidate":"s2","term":2}}
{"action":"StoreBatch","params":{"server":"s2","index":2,"entries":[[2,"y=1"],[2,"remove s3"]]},"meta":"several entries are saved in one write"}
{"action":"Restart","params":{"server":"s1","term":1,"vote":"s1","index":2},"meta":"what the server has read from its disk"}
{"action":"Enter","params":{"server":"s1","term":2},"meta":"a term is saved without a vote"}
{"action":"Truncate","params":{"server":"s1","index":1},"meta":"the entries after this index are removed"}
{"action":"Buffer","params":{"server":"s1","index":2,"entries":[[2,"y=1"],[2,"remove s3"]]},"meta":"like StoreBatch, but not yet durable"}
{"action":"Flush","params":{"server":"s1","index":3},"meta":"the log is durable up to this index"}
{"action":"Configure","params":{"server":"s2","index":3,"voters":["s1","s2"],"outgoing":[]},"meta":"the server adopts a configuration"}
{"action":"Apply","params":{"server":"s2","index":1,"term":1,"command":"x=1"},"meta":"the state machine applies an entry"}
{"action":"Digest","params":{"server":"s2","index":1,"digest":"9f2c"},"meta":"a hash of the state after this entry"}
{"action":"Apply","params":{"server":"s1","index":1,"term":1,"command":"x=1"}}
{"action":"Digest","params":{"server":"s1","index":1,"digest":"9f2c"}}
{"action":"Apply","params":{"server":"s2","index":2,"term":2,"command":"y=1"}}
{"action":"Execute","params":{"server":"s2","index":2,"request":"client7/1"},"meta":"a request takes effect in this entry"}
{"action":"Acknowledge","params":{"server":"s2","request":"client7/1"},"meta":"its client is told that it has succeeded"}
{"action":"StartRead","params":{"server":"s2","read":1},"meta":"a linearizable read arrives"}
{"action":"Read","params":{"server":"s2","read":1,"index":2},"meta":"it is answered from the state after this entry"}
{"action":"Snapshot","params":{"server":"s2","index":3,"term":2},"meta":"a snapshot is saved or installed"}
`;

export const raft: Template = {
  files: [
    { path: 'example.ndjson', text: example, purpose: 'a run of three servers, with every kind of line' },
  ],
  workflow: kitWorkflow('Raft'),
  instructions: (path, synod, workflowPath) => [
    'Run this command, which should pass:',
    `  ${synod} check ${path('example.ndjson')}`,
    '',
    `Then delete line 6 of ${path('example.ndjson')}, and run it again: s1 now commits an entry that only it has stored.`,
    '',
    'To check your library, wrap its storage so that it writes such lines after each write is durable.',
    'The synod package has a guide, docs/check/raft.md, and wrappers to copy in examples/consensus-libraries.',
    `Then set TEST_COMMAND in ${workflowPath}.`,
  ],
};
