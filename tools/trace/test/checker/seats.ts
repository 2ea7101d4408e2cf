/** A project without Synod, whose package.json says CommonJS. `Full.cfg` has an invariant that the model violates. */
export const seats: Readonly<Record<string, string>> = {
  'package.json': '{ "type": "commonjs" }',
  'specs/Seats.tla': String.raw`---- MODULE Seats ----
CONSTANT Guest
VARIABLE seated
Init == seated = {}
Sit(g) == g \notin seated /\ seated' = seated \cup {g}
Leave == seated = Guest /\ seated' = {}
Next == Leave \/ \E g \in Guest : Sit(g)
Room == seated # Guest
====`,
  'specs/Seats.cfg': 'CONSTANT Guest = {a, b} INIT Init NEXT Next',
  'specs/Three.cfg': 'CONSTANT Guest = {a, b, c} INIT Init NEXT Next',
  'specs/Full.cfg': 'CONSTANT Guest = {a, b} INIT Init NEXT Next INVARIANT Room',
};
