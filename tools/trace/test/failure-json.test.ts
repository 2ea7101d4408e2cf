import { describe, expect, it } from 'vitest';
import { hasJsonFlag } from '../src/terminal/json-result.js';
import { expectOneLine, synod } from './synod.js';

describe('a command that fails with --json', () => {
  it.each([
    [['explore', 'nowhere/No.tla'], 'nowhere/No.tla: cannot read the module: no such file'],
    [['conform', 'MCPaxosTini'], 'unknown model MCPaxosTini; did you mean MCPaxosTiny?'],
    [
      ['validate', 'traces/executions/paxos.ndjson', '--model', 'MCPaxosTiny', '--graph', 'x.dot'],
      'specify either --model or --graph, not both',
    ],
    [['explore', 'MCPaxosTiny', '--bogus'], `unknown option '--bogus'; see "synod explore --help"`],
  ])('%j also prints the error as JSON', async (args, error) => {
    const { status, stdout, stderr } = await synod([...args, '--json']);
    expect(JSON.parse(stdout)).toEqual({ format: 1, exitCode: 2, verdict: 'could not tell', error });
    expect({ status, stderr }).toEqual({ status: 2, stderr: `synod: ${error}\n` });
    expect((await synod(args)).stdout).toBe('');
  });

  it('prints one JSON error if a report cannot be written', async () => {
    const { status, stdout, stderr } = await synod([
      'validate',
      'traces/executions/paxos.ndjson',
      '--json',
      '--html',
      'package.json/report.html',
    ]);
    expect(status).toBe(2);
    expect(JSON.parse(stdout)).toMatchObject({ exitCode: 2 });
    expect(stderr).toMatch(/^synod: package\.json\/report\.html: cannot write the report/);
  });

  it('reports a file system error as an error, not as a verdict', async () => {
    expectOneLine(await synod(['history', 'x'.repeat(300)]), /: ENAMETOOLONG: name too long/);
  });

  it('ignores a --json after --', () => {
    expect(hasJsonFlag(['drive', '--json', '--', 'node', 'queue.js'])).toBe(true);
    expect(hasJsonFlag(['drive', '--', 'node', 'queue.js', '--json'])).toBe(false);
  });
});
