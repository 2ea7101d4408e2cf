// Loads a whole TLC export or state graph: `node open-graph.js FILE`.
import { openGraph } from '@synod/conformance';

const [, , file = ''] = process.argv;
const { graph } = await openGraph(file);
console.log(`${graph.size} states, ${graph.targets.length} transitions`);
