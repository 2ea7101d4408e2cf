import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { key, parseValue, type TlaValue } from '@synod/tla';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { evaluator, loadModules } from '../../src/index.js';

/** Calls in order, with the results that TLC gives using the community modules. `Out` is an empty directory. */
const expectedResults = String.raw`
ToJson(V)  =  "{\"a\":[1,\"x\"],\"b\":[2,3],\"c\":true,\"d\":{\"2\":2,\"5\":5},\"e\":[7,7],\"f\":[],\"g\":\"q\\\"\"}"
ToJsonArray(<<1, <<2>>>>)  =  "[1,[2]]"
ToJsonObject(<<5, <<2>>>>)  =  "{\"0\":5,\"1\":[2]}"
ToJsonObject([a |-> 1])  =  "{\"a\":1}"
JsonSerialize(Out \o "new/a.json", V)  =  TRUE
JsonDeserialize(Out \o "new/a.json")  =  [a |-> <<1, "x">>, b |-> <<2, 3>>, c |-> TRUE, d |-> ("2" :> 2 @@ "5" :> 5), e |-> <<7, 7>>, f |-> <<>>, g |-> "q\""]
ndJsonSerialize(Out \o "b.ndjson", <<[a |-> 1], 3, "x">>)  =  TRUE
ndJsonDeserialize(Out \o "b.ndjson")  =  <<[a |-> 1], 3, "x">>
IOEnv.HOME  =  HOME
<<atoi("12"), atoi("-7"), zeroPadN(12, 5)>>  =  <<12, -7, "00012">>
Serialize("one\n", Out \o "s.txt", Opened("TRUNCATE_EXISTING")).exitValue  =  0
Serialize("two", Out \o "s.txt", Opened("APPEND")).exitValue  =  0
Deserialize(Out \o "s.txt", Opened("READ"))  =  [exitValue |-> 0, stdout |-> "one\ntwo", stderr |-> ""]
Deserialize(Out \o "none.txt", Opened("READ")).exitValue  =  1
CSVRecords(Out \o "c.csv")  =  0
CSVWrite("%1$s#%2$s#%%#%s", <<1, "a", {2}>>, Out \o "c.csv")  =  TRUE
CSVRecords(Out \o "c.csv")  =  1
CSVRead(<<"a", "b", "c", "d">>, "#", Out \o "c.csv")  =  <<[a |-> "1", b |-> "\"a\"", c |-> "%", d |-> "1"]>>
CSVWriteRecord([a |-> 1, b |-> "x"], ";", TRUE, Out \o "d.csv")  =  TRUE
CSVRead(<<"a", "b">>, ";", Out \o "d.csv")  =  <<[a |-> "a", b |-> "b"], [a |-> "1", b |-> "\"x\""]>>
Cardinality(RandomSubset(3, 1..10))  =  3
Cardinality(RandomSubset(3, [1..20 -> SUBSET (1..4)]))  =  3
Cardinality(RandomSetOfSubsets(5, 3, 1..30)) <= 5  =  TRUE
RandomElement(SUBSET (1..40)) \subseteq 1..40  =  TRUE
TLCGetOrDefault(5, "none")  =  "none"
TLCSet(5, 1)  =  TRUE
TLCGetAndSet(5, +, 3, 0)  =  1
TLCGet(5)  =  4
<<TLCModelValue("m1"), TLCModelValue("m1") = TLCModelValue("m2")>>  =  <<m1, FALSE>>
NodeOfRingNetwork(100, 100, 50, 2, 7)  =  [x |-> 88, y |-> 148]
AssertEq(1, 2)  =  FALSE
`
  .trim()
  .split('\n')
  .map((line) => line.split('  =  ') as [string, string]);

describe('operators that TLC implements in Java give the same results', () => {
  let dir: string;
  let evaluate: (name: string) => TlaValue;

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'synod-library-'));
    const text = [
      '---- MODULE T ----',
      'EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, Json, IOUtils, CSV, Randomization, SVG',
      `Out == ${JSON.stringify(`${dir}/`)}`,
      'Opened(option) == [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"WRITE", "CREATE", option>>]',
      'V == [a |-> <<1, "x">>, b |-> {3, 2}, c |-> TRUE, d |-> [x \\in {2, 5} |-> x], e |-> [x \\in 1..2 |-> 7], f |-> <<>>, g |-> "q\\""]',
      ...expectedResults.map(([call], index) => `Call${index} == ${call}`),
      '====',
    ].join('\n');
    const modules = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
    const spec = evaluator(modules, 'T', {});
    evaluate = (name) => spec.evaluate(name, {});
  });

  afterAll(() => rmSync(dir, { recursive: true }));

  it.each(expectedResults.map(([call, value], index) => [call, value, index] as const))(
    '%s',
    (_, value, index) => {
      const home = JSON.stringify(process.env['HOME']);
      expect(key(evaluate(`Call${index}`))).toBe(key(parseValue(value === 'HOME' ? home : value)));
    },
  );

  it('and write the same files', () => {
    const texts = ['b.ndjson', 'c.csv', 'd.csv'].map((name) => readFileSync(join(dir, name), 'utf8'));
    expect(texts).toEqual(['{"a":1}\n3\n"x"\n', '1#"a"#%#1\n', 'a;b\n1;"x"\n']);
  });
});
