import { describe, expect, it } from 'vitest';
import { createFixture, linesOf, slow } from './fixtures.js';

const { write, validate } = createFixture();

const hidden = '"hidden":["Phase1a","Phase1b","Phase2a","Phase2b"]';
const allHidden = `{"trace":1,"spec":"Paxos","model":"MCPaxosTiny",${hidden}}`;
/** No state matches this event, so the search must exhaust every state that hidden steps reach. */
const impossible = '{"action":"Phase1a","params":{"b":1},"state":{"maxBal":{"a1":0},"maxVBal":{"a1":2}}}';
const failure = (message: string): object => ({ status: 2, stdout: '', stderr: `synod: ${message}\n` });

describe('--max-frontier', () => {
  it('stops when the number of matching states exceeds the limit, and reports the line', slow, async () => {
    const trace = write('total.ndjson', [
      '{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}',
      '{"action":"Phase1a","params":{"b":0}}',
      '{"action":"Phase1b"}',
    ]);
    expect(await validate([trace, '--max-frontier', '2'])).toEqual(
      failure(
        'total.ndjson:3: more than 2 states match the trace after this event. Increase --max-frontier, or log more actions or state.',
      ),
    );
    expect((await validate([trace, '--max-frontier', '3'])).status).toBe(0);
  });

  it('bounds the states reached by hidden steps', slow, async () => {
    const trace = write('hidden.ndjson', [allHidden, impossible]);
    expect(await validate([trace, '--engine', 'model', '--ballots', '3', '--max-frontier', '500'])).toEqual(
      failure(
        'hidden.ndjson:2: hidden steps lead to more than 500 states, most of them by Phase1b. Increase --max-frontier, or log more actions or state.',
      ),
    );
  });

  it('bounds the (cut, state) pairs of a partial order', slow, async () => {
    const header = '{"trace":1,"spec":"Voting","model":"MCVoting","order":"clock"}';
    // These events are concurrent, and the one that is ordered first determines which of the others are enabled.
    const increaseMaxBal = (process: string, b: number): string =>
      `{"process":"${process}","seq":0,"clock":{"${process}":1},"action":"IncreaseMaxBal","params":{"a":"a1","b":${b}}}`;
    const trace = write('partial.ndjson', [
      header,
      increaseMaxBal('p', 0),
      increaseMaxBal('q', 1),
      increaseMaxBal('r', 2),
      '{"process":"s","seq":0,"clock":{"p":1,"q":1,"r":1,"s":1},"action":"VoteFor","params":["a1",0,"v1"]}',
    ]);
    const { status, stderr } = await validate([trace, '--max-frontier', '1']);
    expect(stderr).toMatch(
      /^synod: partial\.ndjson:2: Voting does not allow .* the search frontier exceeds 1 .* after 1 of 4 events\. Increase --max-frontier/m,
    );
    expect(status).toBe(2);
  });
});

describe('--timeout', () => {
  it('stops while exploring hidden steps', slow, async () => {
    // Without the timeout this would take about a minute.
    const trace = write('long.ndjson', [allHidden, impossible]);
    const run = async (seconds: number): ReturnType<typeof validate> => {
      const result = await validate([
        trace,
        '--engine',
        'model',
        '--ballots',
        '3',
        '--timeout',
        `${seconds}`,
      ]);
      // On a busy machine, the time may be up before the search has begun.
      return result.stderr.startsWith('synod: long.ndjson: timed out.') && seconds < 20
        ? run(2 * seconds)
        : result;
    };
    const { status, stderr } = await run(3);
    expect(stderr).toMatch(
      /^synod: long\.ndjson:2: timed out after .*\d+ (?:states|events?).*\. Increase --timeout\.\n$/,
    );
    expect(status).toBe(2);
  });

  it('reports each trace that it had no time for', slow, async () => {
    const files = ['first.ndjson', 'second.ndjson'].map((name) => write(name, linesOf('paxos.ndjson')));
    const { status, stderr } = await validate([...files, '--timeout', '0.000001']);
    expect(stderr).toMatch(/^synod: first\.ndjson.*timed out.*\nsynod: second\.ndjson.*timed out.*\n$/);
    expect(status).toBe(2);
  });
});
