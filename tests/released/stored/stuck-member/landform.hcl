lifecycle "box_server.node" { rollout = 1 }
