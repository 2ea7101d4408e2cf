// The starting point for the maintainer of a Paxos library.

import { kitWorkflow } from './kit-workflow.js';
import type { Template } from './template.js';

/** Has every kind of line, so that it serves as a reference. */
const example = `{"trace":1,"spec":"ObservedPaxos","constants":{"Acceptor":["node-1","node-2","node-3"]}}
{"action":"Request","params":{"node":"client","value":"red"},"meta":"optional: a client is about to submit a value"}
{"action":"Request","params":{"node":"client","value":"blue"}}
{"action":"Promise","params":{"node":"node-1","slot":1,"ballot":[1,"node-1"],"reported":null},"meta":"a promise is saved, and its reply reports no vote; for a single decree, omit every slot"}
{"action":"Promise","params":{"node":"node-2","slot":1,"ballot":[1,"node-1"],"reported":null}}
{"action":"Propose","params":{"node":"node-1","slot":1,"ballot":[1,"node-1"],"value":"red"},"meta":"accept requests are about to be sent"}
{"action":"Accept","params":{"node":"node-2","slot":1,"ballot":[1,"node-1"],"value":"red"},"meta":"a vote is saved"}
{"action":"PromiseAll","params":{"node":"node-3","ballot":[2,"node-3"],"reported":[]},"meta":"a promise for all slots, as in Multi-Paxos"}
{"action":"PromiseAll","params":{"node":"node-2","ballot":[2,"node-3"],"from":1,"reported":[{"slot":1,"ballot":[1,"node-1"],"value":"red"}]},"meta":"optional: the votes in the reply, and the first slot that it covers"}
{"action":"Propose","params":{"node":"node-3","slot":1,"ballot":[2,"node-3"],"value":"red"},"meta":"the new leader adopts the vote of node-2"}
{"action":"Accept","params":{"node":"node-3","slot":1,"ballot":[2,"node-3"],"value":"red"}}
{"action":"Accept","params":{"node":"node-1","slot":1,"ballot":[2,"node-3"],"value":"red"}}
{"action":"Decide","params":{"node":"node-3","slot":1,"value":"red"},"meta":"a node learns the value, in any way"}
{"action":"Decide","params":{"node":"node-1","slot":1,"value":"red"}}
`;

export const paxos: Template = {
  files: [
    { path: 'example.ndjson', text: example, purpose: 'a run of three nodes, with every kind of line' },
  ],
  workflow: kitWorkflow('Paxos'),
  instructions: (path, synod, workflowPath) => [
    'Run this command, which should pass:',
    `  ${synod} check ${path('example.ndjson')}`,
    '',
    `Then change "red" to "blue" in line 10 of ${path('example.ndjson')}, and run it again: node-3 now ignores a vote.`,
    '',
    'To check your library, let it write such lines after each state change is durable, and before it replies.',
    'The synod package has a guide, docs/check/paxos.md, and an example in examples/python-paxos.',
    `Then set TEST_COMMAND in ${workflowPath}.`,
  ],
};
