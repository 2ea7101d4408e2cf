---- MODULE Nested ----
(* Nested temporal formulas: after each storm the sun comes out, and then there is a rainbow or it stays dry. *)
VARIABLE sky
Init == sky = "dry"
Cloud == sky \in {"dry", "rainbow"} /\ sky' = "storm"
Sun == sky = "storm" /\ sky' = "sun"
Rainbow == sky = "sun" /\ sky' \in {"rainbow", "dry"}
Next == Cloud \/ Sun \/ Rainbow
Spec == Init /\ [][Next]_sky /\ WF_sky(Sun) /\ WF_sky(Rainbow)
After == [](sky = "storm" => <>(sky = "sun" /\ <>(sky # "sun")))
Colours == []<>(sky = "rainbow") \/ <>[](sky = "dry") \/ ~[]<>(sky = "storm") \/ []<>(sky = "dry")
Either == [](sky = "storm" => (<>(sky = "rainbow") \/ <>[](sky = "dry")))
====
