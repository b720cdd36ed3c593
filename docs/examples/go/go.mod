module example

go 1.18

require clio v0.8.0

replace clio => ../../../go
